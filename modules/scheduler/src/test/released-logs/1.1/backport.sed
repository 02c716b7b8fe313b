# Changes the Java names in the replay package to those of release 1.1. Used by scripts/record-logs.
s/\bADMITTED\b/UP/g
s/\bExecutionState\b/OccurrenceState/g
s/\bExecutionsAdded\b/Repaired/g
s/\bNotification\b/Notice/g
s/\bNotificationCommand\b/NoticeCommand/g
s/\bNotificationRule\b/NoticeRule/g
s/\bNotificationStore\b/NoticeStore/g
s/\bRedeliverExecution\b/RedeliverOccurrence/g
s/\bSendNotifications\b/SendNotices/g
s/\bUNBLOCKED\b/RELEASED/g
s/\bVERSION_1_1\b/RELEASE_1_1/g
s/\.executions()/.occurrences()/g
s/\.notifications(/.notices(/g
s/\.ticket(/.turn(/g
