/** Pages and REST endpoints for uploading, checking and sending a list of invitations. */
@NullMarked
package org.hito.admin.invitation.web;

import org.jspecify.annotations.NullMarked;
