/**
 * The signatures of the chair and the secretary. Signed minutes never change: a correction creates additional minutes,
 * linked both ways.
 */
@NamedInterface("minutes")
@NullMarked
package org.hito.council.minutes.signing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
