package org.hito.firms.encounter;

import java.util.List;

/** @param firms by id */
public record InviteFirmsForm(List<String> firms) {}
