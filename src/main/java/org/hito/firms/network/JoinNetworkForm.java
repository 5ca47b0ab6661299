package org.hito.firms.network;

import java.time.LocalDate;
import java.util.UUID;

record JoinNetworkForm(UUID firm, LocalDate day) {}
