package org.hito.firms.event;

import java.util.List;

/** @param firms the ids of the firms to invite */
record InviteFirmsForm(List<String> firms) {}
