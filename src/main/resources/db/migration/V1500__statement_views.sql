-- A funder's statement reads gate releases, counts of deliveries and the hashes of evidence files.
SELECT publish_view('project_decision', 'project, number, gate, released, at');
SELECT publish_view('cluster_service', 'id, initiative');
SELECT publish_view('service_delivery', 'service, organisation, day');
SELECT publish_view('document', 'id, name, content, initiative, sha256');
