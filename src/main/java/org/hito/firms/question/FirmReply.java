package org.hito.firms.question;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The validated answers of a firm to a question. */
public record FirmReply(ObjectNode data, JsonMapper json) {

    public <F> F as(Class<F> form) {
        return json.treeToValue(data, form);
    }
}
