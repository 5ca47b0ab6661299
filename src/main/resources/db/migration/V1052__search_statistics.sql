-- The planner has no statistics on a new expression index until its table is analysed.
ANALYZE actor_commitment, business_need, business_network, cluster_service, contribution, contribution_movement, council_body,
council_condition, council_minutes, council_opinion_request, council_session, council_session_seat, encounter, finding,
operation_action, operation_backing, operation_communication, operation_representation, organisation, person, project,
project_group, project_spending, results_indicator;
