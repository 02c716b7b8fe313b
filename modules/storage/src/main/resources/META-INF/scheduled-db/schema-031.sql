-- A slot entry can be held, and execution_input also has the notes of executions, whose names begin with "!".
-- Release 1.1 would misread both.

CREATE INDEX execution_input_checkpoint ON execution_input (job) WHERE name = '!checkpoint';
