/** The endpoint that tells how backups stand. */
@org.jspecify.annotations.NullMarked
package org.hito.admin.backup.web;
