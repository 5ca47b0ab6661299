/** Invites the people on an uploaded spreadsheet, and withdraws their invitations if the import is annulled. */
@ApiTag(ApiSubject.ACCOUNTS)
@NullMarked
package org.hito.admin.invitation;

import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.NullMarked;
