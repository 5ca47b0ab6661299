/** Referrals of needs to banks and other institutions. */
@NamedInterface("referral")
@NullMarked
package org.hito.firms.referral;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
