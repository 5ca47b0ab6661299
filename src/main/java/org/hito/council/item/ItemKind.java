package org.hito.council.item;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.Hidden;

/** The kind of matter that a body decides. */
public enum ItemKind {
    MILESTONE,
    PROJECT,
    STRATEGIC,
    /** The annual plan or report of an operating initiative. The REST API shows it as a strategic matter. */
    @Hidden
    @JsonProperty("STRATEGIC")
    YEAR,
    /** A motion to waive or extend a condition that the body set. */
    CONDITION
}
