package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.UUID;

/** Members are asked for their comments on a draft. Published in the transaction that shares it. */
public record DraftShared(UUID minutes, LocalDate until) {}
