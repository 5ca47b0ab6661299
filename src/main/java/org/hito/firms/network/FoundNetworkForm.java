package org.hito.firms.network;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/** What is told of a network that begins. */
record FoundNetworkForm(String name, String purpose, LocalDate foundedOn, List<UUID> firms, String rules) {}
