@NullMarked
package dev.inorder.libraries.embedded;

import org.jspecify.annotations.NullMarked;
