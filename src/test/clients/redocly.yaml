telemetry: off
extends:
  # The recommended rules, with warnings as errors.
  - recommended-strict
rules:
  # Released paths such as /api/minutes/votes/{id} and /api/minutes/{id}/pdf cannot change. Ids are UUIDs, so no request matches both.
  no-ambiguous-paths: off
