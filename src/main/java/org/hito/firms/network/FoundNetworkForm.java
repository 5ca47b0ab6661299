package org.hito.firms.network;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/** The form data for founding a network of cooperating firms. */
record FoundNetworkForm(String name, String purpose, LocalDate foundedOn, List<UUID> firms, String rules) {}
