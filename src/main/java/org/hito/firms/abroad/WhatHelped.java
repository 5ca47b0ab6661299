package org.hito.firms.abroad;

import java.util.List;
import java.util.UUID;

/** Whatever an initiative does for firms can have helped one abroad: who knows of such things implements this. */
public interface WhatHelped {

    /** Such as {@code SERVICE}, with a text {@code WhatHelped.<KIND>}. */
    String kind();

    /** What an initiative has done or does, the newest first, for whoever records something in it. */
    List<Thing> of(UUID initiative);

    record Thing(UUID id, String name) {}
}
