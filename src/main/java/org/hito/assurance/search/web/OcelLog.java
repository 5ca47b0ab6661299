package org.hito.assurance.search.web;

import java.time.Instant;
import java.util.List;

/** Describes the streamed OCEL 2.0 file in the OpenAPI document. This record has no instances. */
record OcelLog(
        List<OcelEvent> events, List<OcelObject> objects, List<OcelType> eventTypes, List<OcelType> objectTypes) {

    record OcelEvent(
            String id, String type, Instant time, List<OcelValue> attributes, List<OcelRelationship> relationships) {}

    record OcelObject(String id, String type, List<OcelTimedValue> attributes, List<OcelRelationship> relationships) {}

    record OcelType(String name, List<OcelAttribute> attributes) {}

    record OcelAttribute(String name, String type) {}

    record OcelValue(String name, String value) {}

    record OcelTimedValue(String name, String value, Instant time) {}

    record OcelRelationship(String objectId, String qualifier) {}
}
