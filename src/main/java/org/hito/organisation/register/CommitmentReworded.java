package org.hito.organisation.register;

import java.util.UUID;

/** Published when a commitment is replaced by one with the same terms, whose description or signatory differs. */
public record CommitmentReworded(UUID initiative, UUID before, UUID after, Commitment commitment) {}
