package org.hito.firms.market;

import java.util.List;
import java.util.UUID;

/**
 * Lists an initiative's activities of one kind, such as services, that a user can name as having helped a firm in a foreign
 * market.
 */
interface ExportSupportSource {

    /** Such as {@code SERVICE}, with a text {@code WhatHelped.<KIND>}. */
    String kind();

    /** Returns the initiative's past and current activities, newest first, for a user who may record in it. */
    List<SupportOption> of(UUID initiative);

    record SupportOption(UUID id, String name) {}
}
