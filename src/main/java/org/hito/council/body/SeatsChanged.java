package org.hito.council.body;

import java.util.UUID;

/**
 * Event: a seat's holder or substitute in a council body may have changed. It is published in the changing transaction, and
 * hourly for changes that come with a date or a role. Listeners lock sessions first and rounds after them.
 */
public record SeatsChanged(UUID body) {}
