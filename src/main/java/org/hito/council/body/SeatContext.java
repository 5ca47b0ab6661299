package org.hito.council.body;

import java.time.LocalDate;

/** The subject of commands on a seat: the seat as it is held today, and its body. */
public record SeatContext(Seat seat, Body body, LocalDate today) {}
