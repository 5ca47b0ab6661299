package org.hito.council.session.agenda;

import java.util.UUID;

/** Event: an item was added to or removed from the agenda of a session that has not begun. */
public record SessionAgendaChanged(UUID session, UUID body) {}
