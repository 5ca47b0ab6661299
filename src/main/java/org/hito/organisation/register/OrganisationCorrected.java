package org.hito.organisation.register;

import java.util.UUID;

/** Published when an organisation's directory data are corrected. */
public record OrganisationCorrected(UUID organisation) {}
