package org.hito.firms.network;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

record LeaveNetworkForm(UUID firm, LocalDate day, @Nullable String grounds) {}
