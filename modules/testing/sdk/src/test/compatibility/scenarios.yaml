# The effects of handlers that were written for a release. ReleasedHandlersIT runs each scenario against the current
# server, in every language, with the release's library and with the current one. A scenario that replaces its worker
# also runs with one library before that and the other afterward.
# The run with only the current library happens once per language, with the first release that has the handler.
# The folder `suspended` has recordings of older libraries, which replace the first worker of some scenarios.
#
#   handler: NAME          A handler in the releases' folders. With `since`, earlier releases don't have it
#   language: [languages]  The languages that have the handler. The default is all
#   attempts: N            The job's max_attempts. The default is 3
#   fails: {EFFECT: N}     The first N calls with this effect fail. "*" stands for each effect
#   holds: N               The Nth of all calls gets no response until an action below
#   shutdown_seconds: N    The workers' shutdown period. The default is 60
#   prefetch: N            The workers have one slot, and lease up to N jobs ahead
#   then: [actions]
#     await WAIT           Waits until the execution is suspended, and this wait is open
#     wake                 Ends the open sleeps
#     answer VALUE         Sends the event "answer"
#     deploy               Shuts the worker down, and replaces it. A held call gets no response
#     drain                The same, but the held call gets its response once the shutdown has begun
#     kill                 Kills the worker's process during the held call, and replaces it
#   effects: [effects]     All calls in order, including those that failed, and then the execution's outcome. Never
#                          change them; list a difference
#   except: [differences]  Other `effects` for the runs that match `first` and `last` (the libraries before and after the
#                          replacement) and `language`. The first match applies. Each difference has the title of its
#                          `upgrade_step` in CHANGELOG.md. Such a run skips the actions that its execution no longer awaits

- name: a step that recovers on the last attempt isn't undone
  handler: order
  fails: {charge: 2}
  effects: [reserve, charge, charge, charge, ship, completed]

- name: an undo on the last attempt is final
  handler: order
  fails: {charge: 3}
  effects: [reserve, charge, charge, charge, release, failed]

- name: an undo on the only attempt is final
  handler: order
  attempts: 1
  fails: {charge: 1}
  effects: [reserve, charge, release, failed]

- name: an undo that fails on the last attempt is final
  handler: order
  fails: {charge: 3, release: 1}
  effects: [reserve, charge, charge, charge, release, failed]
  except:
    - {first: [current], upgrade_step: &catch "Catch only the final failure of a step",
       effects: [reserve, charge, charge, charge, release, release, failed]}

- name: an undo is final after an error outside steps
  handler: checkedOrder
  fails: {check: 3}
  effects: [reserve, check, check, check, release, failed]

- name: an undo is final after a crash in the previous attempt
  handler: order
  fails: {charge: 3}
  holds: 3
  then: [kill]
  effects: [reserve, charge, charge, charge, release, failed]

- name: an undo is final after a crash and an error outside steps
  handler: checkedOrder
  fails: {check: 3}
  holds: 3
  then: [kill]
  effects: [reserve, check, check, check, release, failed]

- name: an undo on the last attempt continues after its wait
  handler: slowUndo
  fails: {charge: 3}
  then: [await grace, deploy, wake]
  effects: [reserve, charge, charge, charge, warn, release, failed]
  except:
    - {first: ['1.2', '1.3', '1.4', '1.5'], last: [current], upgrade_step: *catch,
       effects: [reserve, charge, charge, charge, warn, failed]}

- name: an undo on the last attempt runs during a shutdown
  handler: order
  fails: {charge: 3}
  holds: 4
  then: [drain]
  effects: [reserve, charge, charge, charge, release, failed]

- name: an undo that outlasts the shutdown period runs again
  handler: order
  fails: {charge: 3}
  holds: 5
  shutdown_seconds: 0
  then: [deploy]
  effects: [reserve, charge, charge, charge, release, release, failed]
  except:
    - {first: ['1.2', '1.3', '1.4', '1.5'], last: [current], upgrade_step: *catch,
       effects: [reserve, charge, charge, charge, release, failed]}

- name: a step named after the attempt doesn't extend the retry budget
  handler: audited
  fails: {charge: 3}
  effects: [audit 1, charge, audit 2, charge, audit 3, charge, failed]

- name: a job completes although each of 30 steps fails once
  handler: batch
  fails: {'*': 1}
  effects: [1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6, 7, 7, 8, 8, 9, 9, 10, 10, 11, 11, 12, 12, 13, 13, 14, 14, 15, 15, 16, 16,
            17, 17, 18, 18, 19, 19, 20, 20, 21, 21, 22, 22, 23, 23, 24, 24, 25, 25, 26, 26, 27, 27, 28, 28, 29, 29, 30, 30,
            completed]

- name: the retry budget is new after a wait
  handler: course
  attempts: 2
  fails: {'*': 1}
  then: [await night, deploy, wake]
  effects: [a, a, b, b, completed]

- name: a new step after a crash resets the retry budget
  handler: order
  attempts: 2
  fails: {charge: 1}
  holds: 1
  then: [kill]
  effects: [reserve, reserve, charge, charge, ship, completed]

- name: a shutdown during a step runs no catch block
  handler: refundInCatch
  holds: 1
  then: [drain]
  effects: [charge, ship, completed]

- name: a shutdown during a step runs no finally block early
  handler: refundInFinally
  holds: 1
  then: [drain]
  effects: [charge, ship, completed]

- name: a step that outlasts the shutdown period on the last attempt runs again
  handler: course
  attempts: 2
  fails: {a: 1}
  holds: 2
  shutdown_seconds: 0
  then: [deploy, await night, wake]
  effects: [a, a, a, b, completed]

- name: a caught failure takes the same path after a wait
  handler: renew
  fails: {charge: 1}
  then: [await grace, deploy, wake]
  effects: [charge, remind, suspend, completed]
  except:
    - {first: [current], upgrade_step: *catch,
       effects: [charge, charge, completed]}
    - {last: [current], upgrade_step: *catch,
       effects: [charge, remind, failed]}

- name: a failure that is rethrown after a step is retried
  handler: alerting
  fails: {charge: 2}
  effects: [charge, alert, charge, charge, ship, completed]
  except:
    - {first: [current], upgrade_step: *catch,
       effects: [charge, charge, charge, ship, completed]}

- name: a rethrown failure is also retried after a crash
  handler: alerting
  fails: {charge: 1}
  holds: 3
  then: [kill]
  effects: [charge, alert, charge, charge, ship, completed]
  except:
    - {first: [current], upgrade_step: *catch,
       effects: [charge, charge, ship, ship, completed]}

- name: an undo can end with a final failure
  handler: trip
  fails: {flight: 1}
  effects: [hotel, flight, cancel, failed]
  except:
    - {first: [current], upgrade_step: *catch,
       effects: [hotel, flight, flight, completed]}

- name: a crash during an undo doesn't lead back to the forward path
  handler: trip
  fails: {flight: 1}
  holds: 3
  then: [kill]
  effects: [hotel, flight, cancel, cancel, failed]
  except:
    - {first: [current], upgrade_step: *catch,
       effects: [hotel, flight, flight, flight, completed]}
    - {last: [current], upgrade_step: *catch,
       effects: [hotel, flight, cancel, failed]}

- name: children run once, and keep their order in every pass
  handler: report
  language: [typescript, python]
  then: [await night, deploy, wake]
  effects: [page, page, page, print pab, archive, completed]

- name: the children of a map without an order are sorted
  handler: report
  language: [java]
  then: [await night, deploy, wake]
  effects: [page, page, page, print abp, archive, completed]

- name: a loop can repeat its names
  handler: lessons
  fails: {'*': 1}
  then: [await night, deploy, wake, await night, wake]
  effects: [a, a, b, b, completed]

- name: an event ends its wait
  handler: approval
  then: [await answer, deploy, answer pay]
  effects: [ask, pay, completed]

- name: an event can arrive before its wait
  handler: approval
  holds: 1
  then: [answer pay, drain]
  effects: [ask, pay, completed]

- name: an event that has won a race stays the winner
  handler: deadline
  then: [await limit, answer ship, await follow-up, deploy, wake]
  effects: [ship, survey, completed]
  except:
    - {first: [current], upgrade_step: &join "Use `job.all` for waits and threads, and `waitForAny` for races",
       effects: [failed]}
    - {last: [current], upgrade_step: *join,
       effects: [ship, failed]}

- name: a late event doesn't change the winner of a race
  handler: deadline
  then: [await limit, wake, await follow-up, deploy, answer ship, await follow-up, wake]
  effects: [cancel, survey, completed]
  except:
    - {first: [current], upgrade_step: *join,
       effects: [failed]}
    - {last: [current], upgrade_step: *join,
       effects: [cancel, failed]}

- name: another worker can decide an open race
  handler: deadline
  then: [await limit, deploy, answer ship, await follow-up, wake]
  effects: [ship, survey, completed]
  except:
    - {first: [current], upgrade_step: *join,
       effects: [failed]}
    - {last: [current], upgrade_step: *join,
       effects: [failed]}

- name: parallel branches advance independently
  handler: branches
  then: [await night, wake, await answer, deploy, answer ship]
  effects: [invoice, ship, close, completed]
  except:
    - {first: [current], upgrade_step: *join,
       effects: [failed]}
    - {last: [current], upgrade_step: *join,
       effects: [invoice, failed]}

- name: a wait for an event can be repeated after its timeout
  handler: reminder
  holds: 2
  then: [drain, await answer, answer pay]
  effects: [ask, remind, pay, completed]

- name: an event that misses its wait is refused with a reason
  handler: lateAnswer
  effects: [not_yet, completed]

- name: a worker that leases ahead runs each job once
  handler: mailing
  prefetch: 8
  effects: [page, page, page, page, page, page, page, page, page, page, page, page, archive, completed]

- name: the values of steps and arguments keep their types
  handler: values
  language: [python]
  then: [await night, deploy, wake]
  effects: [scan, BASIC, "b'hi'", "Decimal('9.50')", "UUID('00000000-0000-0000-0000-000000000007')", completed]

- name: a step with its own tries uses up no attempt
  handler: carriers
  attempts: 1
  fails: {express: 2}
  then: [await night, deploy, wake]
  effects: [express, express, express, survey, completed]

- name: a step that has used up its tries isn't tried again after a crash
  handler: carriers
  fails: {express: 3}
  holds: 4
  then: [kill, await night, wake]
  effects: [express, express, express, post, post, survey, completed]

- name: another worker continues a wait for several events
  handler: fulfill
  then: [await answer, deploy, answer ship, await follow-up, wake]
  effects: [ship, survey, completed]

- name: a wait for several events can be repeated after its timeout
  handler: nudge
  holds: 1
  then: [drain, await answer, answer pay]
  effects: [remind, pay, completed]
