package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is to be done.
 *
 * @param person who does it, or null where it is somebody without an account
 * @param name of whoever has none, or null
 */
public record Agreed(String text, @Nullable UUID person, @Nullable String name, LocalDate until) {}
