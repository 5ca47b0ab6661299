/** The REST endpoint for the backup status. */
@org.jspecify.annotations.NullMarked
package org.hito.admin.backup.web;
