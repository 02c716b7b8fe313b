-- The notification rules of a namespace, in the same form as those of a queue. NULL: the rule is inherited.
ALTER TABLE namespace ADD COLUMN on_failure TEXT;
ALTER TABLE namespace ADD COLUMN on_success TEXT;
