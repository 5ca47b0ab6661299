package org.hito.firms.event;

import java.util.List;

/**
 * The form data for inviting more firms to a firm event.
 *
 * @param firms the ids of the firms to invite
 */
record InviteFirmsForm(List<String> firms) {}
