/** The pages and REST endpoints for sending and accepting invitations. */
@NullMarked
package org.hito.identity.invitation.web;

import org.jspecify.annotations.NullMarked;
