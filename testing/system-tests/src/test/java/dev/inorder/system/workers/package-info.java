/** The workers of all languages, and the Python and TypeScript packages as they are installed. */
@NullMarked
package dev.inorder.system.workers;

import org.jspecify.annotations.NullMarked;
