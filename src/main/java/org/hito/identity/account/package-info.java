/**
 * Creates, changes and erases the accounts of people, firm users and other systems. Only this package writes an
 * account.
 */
@NamedInterface("account")
@NullMarked
package org.hito.identity.account;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
