/** Encrypts the ballots of a secret vote while it is open. */
@NullMarked
package org.hito.council.round.secrecy;

import org.jspecify.annotations.NullMarked;
