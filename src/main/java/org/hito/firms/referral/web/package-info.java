/** The list page of referrals. */
@NullMarked
package org.hito.firms.referral.web;

import org.jspecify.annotations.NullMarked;
