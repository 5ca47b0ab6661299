/**
 * The database: an embedded PostgreSQL in the data folder, or an external one from the configuration. One role owns the
 * tables and another only reads and writes rows. The rest of Hito does not know which kind of database is in use.
 */
@NullMarked
package org.hito.platform.database;

import org.jspecify.annotations.NullMarked;
