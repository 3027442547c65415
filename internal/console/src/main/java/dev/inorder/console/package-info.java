/**
 * The page for those who run it: its files, and what it asks of the two services, which is handed
 * on to them. Nothing is known here of what the answers say.
 */
@NullMarked
package dev.inorder.console;

import org.jspecify.annotations.NullMarked;
