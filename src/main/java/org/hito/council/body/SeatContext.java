package org.hito.council.body;

import java.time.LocalDate;

/** The data that a command on a council seat works with: the seat with today's holder, and its council or committee. */
public record SeatContext(Seat seat, Body body, LocalDate today) {}
