package org.hito.council.minutes.comment;

import java.time.LocalDate;
import java.util.UUID;

/** Event: members are asked to comment on draft minutes. Published in the transaction that shares the draft. */
public record DraftShared(UUID minutes, LocalDate until) {}
