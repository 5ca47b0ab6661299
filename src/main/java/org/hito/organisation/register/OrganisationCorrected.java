package org.hito.organisation.register;

import java.util.UUID;

/** Somebody corrected what the register says of an organisation. */
public record OrganisationCorrected(UUID organisation) {}
