/** Tools for auditors: searches, integrity checks, proofs and findings. */
@ApplicationModule
@NullMarked
package org.hito.assurance;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
