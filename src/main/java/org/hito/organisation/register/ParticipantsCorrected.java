package org.hito.organisation.register;

import java.util.List;
import java.util.UUID;

/** Published when an initiative's new answers have replaced data on which the eligibility of these organisations rests. */
public record ParticipantsCorrected(UUID initiative, List<ParticipantsNamed.Named> actors) {}
